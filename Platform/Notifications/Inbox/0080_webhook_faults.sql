-- Why a call failed last: a status, or the kind of fault.
alter table webhook add column why ctext;
