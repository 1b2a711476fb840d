-- Live connections learn of a reset as of any other change of rights.
select 1;
