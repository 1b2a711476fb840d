-- 未记录. Its state is 'Unmeasured', which earlier programs can read.
alter table duty add column unrecorded bigint not null default 0;

-- The years that began before their branch was entered are worked out again.
insert into duty_touch (id, subject, year, turn)
select 'unrecorded/' || node, node, min(cast(substr(period, 1, 4) as bigint)), 2 from duty
where proof is not null group by node;
