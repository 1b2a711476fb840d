-- 1: under the first policy a rise waits for January, as 组电明字〔2017〕5号 says.
alter table dues_run add column yearly bigint not null default 1;

-- Months that are billed already keep their price.
update dues_run set yearly = 0 where exists (select 1 from books) or exists (select 1 from dues_policy);
