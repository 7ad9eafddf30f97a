#!/bin/sh
# Copies what is new on the volume into the bucket, and only then removes from it what is too old.
set -eu
export RCLONE_CONFIG_S3_TYPE=s3 RCLONE_CONFIG=/dev/null
: "${RCLONE_CONFIG_S3_PROVIDER:=Other}"
export RCLONE_CONFIG_S3_PROVIDER
cd "${BACKUP_DIR:-/backup}"
# From the root: a volume has folders that nobody may read, as lost+found.
rclone copy --include '/redis-*.rdb*' . "s3:$BUCKET/"
rclone check --one-way --include '/redis-*.rdb*' . "s3:$BUCKET/"
rclone delete --min-age "${KEEP_FOR:-90d}" --include '/redis-*.rdb*' "s3:$BUCKET/"
echo "the bucket $BUCKET has $(rclone lsf --include '/redis-*.rdb' "s3:$BUCKET/" | wc -l) backups"
