-- Whether an officer who has left the company reads private matters again, and the latest decision on that.
alter table leaver add column cleared bigint not null default 0;
alter table leaver add column decided_at bigint;
alter table leaver add column decided_why text;
