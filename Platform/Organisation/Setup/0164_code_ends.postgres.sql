alter table credential add column first_code_until bigint;
update credential set first_code_until = cast(extract(epoch from now()) * 1000 as bigint) + 2592000000 where must_change = 1 and code_until is null;

alter table setup_link add column until bigint;
update setup_link set until = cast(extract(epoch from now()) * 1000 as bigint) + 2592000000;
