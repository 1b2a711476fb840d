-- How long the hub kept the member waiting before they first came in, and when the last of these waits ended.
alter table roster_line add column waited_ms bigint not null default 0;
alter table roster_line add column waited_until bigint not null default 0;
