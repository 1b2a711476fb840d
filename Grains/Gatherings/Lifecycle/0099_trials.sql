-- 试开: when it ends, only this row and an emptied log are left of it.
alter table gathering add column trial bigint not null default 0;
