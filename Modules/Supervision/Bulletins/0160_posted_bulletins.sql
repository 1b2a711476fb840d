-- 补录: the start of the day on which it was made public without Hub.
alter table bulletin add column posted_at bigint;
