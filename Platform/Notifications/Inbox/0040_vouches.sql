-- A messenger lets its owner in without a password, until the password is changed or reset: then once more with it.
alter table contact add column vouches bigint not null default 1;
