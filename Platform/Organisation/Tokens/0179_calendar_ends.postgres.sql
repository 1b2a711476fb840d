alter table calendar_address add column until bigint;

update calendar_address set until = cast(extract(epoch from now()) * 1000 as bigint) + 2592000000
where at + 31536000000 < cast(extract(epoch from now()) * 1000 as bigint) + 2592000000;
