alter table calendar_address add column until bigint;

update calendar_address set until = unixepoch() * 1000 + 2592000000
where at + 31536000000 < unixepoch() * 1000 + 2592000000;
