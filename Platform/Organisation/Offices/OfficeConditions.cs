namespace Platform.Organisation;

/// <summary>For a <see cref="NoticeCondition"/> on the inbox line <c>i</c>.</summary>
public static class OfficeConditions
{
    public static Sql HoldsPost =>
        $"exists (select 1 from office held where held.member = i.member and held.ended_at is null)";
}
