-- The year that a yearly meeting or a talk is for. Null: that of its date.
alter table gathering add column for_year bigint;
alter table held add column for_year bigint;
alter table talk add column for_year bigint;

-- Only the talk's two people read it.
alter table talk add column note ctext;

-- An evaluation counts for the year that it names, so these years are worked out again.
insert into duty_touch (id, subject, year, turn)
select 'evaluated/' || node, node, min(year), 2 from evaluation group by node;
