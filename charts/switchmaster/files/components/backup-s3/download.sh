#!/bin/sh
# Fetches a backup from the bucket where the volume does not have it: the named one, or the last.
set -eu
export RCLONE_CONFIG_S3_TYPE=s3 RCLONE_CONFIG=/dev/null
: "${RCLONE_CONFIG_S3_PROVIDER:=Other}"
export RCLONE_CONFIG_S3_PROVIDER
cd "${BACKUP_DIR:-/backup}"
[ ! -f "${BACKUP:-}.sha256" ] || exit 0
name=${BACKUP:-$(rclone lsf --include 'redis-*.rdb.sha256' "s3:$BUCKET/" | sort | tail -n 1)}
name=${name%.sha256}
if [ -n "$name" ]; then
  rclone copy --include "/$name*" "s3:$BUCKET/" .
elif ls ./*.rdb.sha256 >/dev/null 2>&1; then
  echo "WARNING: the bucket $BUCKET is unreachable or has no backup: using a backup from the volume"
else
  echo "ERROR: there is no backup on the volume or in the bucket $BUCKET"
  exit 1
fi
