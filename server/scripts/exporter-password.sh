#!/bin/sh
# exporter-password.sh ADDRESS: makes up the password of this pod's user "exporter". It writes the file "password" for the server
# (pod-users.sh), and passwords.json for redis_exporter.
set -eu
address=${1:?usage: exporter-password.sh ADDRESS}
cd "${RUN_DIR:?}"
# The containers may run as different users. Only the server and the exporter mount this volume.
umask 022

# An init container can run again while the server and the exporter keep the password that they have read.
if [ ! -s password ]; then
  od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >password.new
  grep -Eqx '[0-9a-f]{64}' password.new || { echo 'ERROR: cannot generate a password: the image needs od and tr.' >&2 && exit 1; }
  mv password.new password
fi
password=$(cat password)

# Unlike REDIS_PASSWORD, a password in this file is sent to no other address. Newer exporters look the address up with the user's name.
printf '{"redis://%s":"%s","rediss://%s":"%s",' "$address" "$password" "$address" "$password" >passwords.new
printf '"redis://exporter@%s":"%s","rediss://exporter@%s":"%s"}\n' "$address" "$password" "$address" "$password" >>passwords.new
mv passwords.new passwords.json
