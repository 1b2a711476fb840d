-- Planned together with the rest of its year. Lists show only the next meeting of each such series.
alter table gathering add column in_year_plan bigint not null default 0;

-- Cancelled along with a whole plan, without a notice of its own.
alter table gathering add column cancelled_quietly bigint not null default 0;
