-- When a single day was entered by hand. Null for the days that the rota deals.
alter table duty_day add column entered_at bigint;
