-- 1 while the password is one that the demo prints for everybody.
alter table credential add column printed bigint not null default 0;
create index credential_printed on credential (member) where printed = 1;
