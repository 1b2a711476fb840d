-- 1: the post was given without an earlier start, so it began then and says nothing about the time before Hub.
alter table office add column is_new_term bigint not null default 0;
