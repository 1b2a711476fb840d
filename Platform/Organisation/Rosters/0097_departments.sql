-- 部门, as the roster names it.
alter table member add column department ctext;
