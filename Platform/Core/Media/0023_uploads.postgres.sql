-- Bytes that no picture names are taken away once they are old: a picture that is just being saved again makes them young.
alter table media_blob add column saved_at bigint not null default 0;
