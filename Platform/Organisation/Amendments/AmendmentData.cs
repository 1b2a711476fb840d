namespace Platform.Organisation;

public sealed class AmendmentData(HubDatabase database) : IFeature, IPersonalData, IExpiring
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "amendments",
                "与我有关的更正和撤回",
                ["amendment", "amendment_notice"],
                """
                select what, was, reason, at from amendment where member = @Member
                union all select a.what, '', a.reason, a.at from amendment_notice n join amendment a on a.id = n.amendment
                where n.member = @Member order by at
                """
            ),
        ];

    Task<IEnumerable<Expiry>> IExpiring.Expiries(DateTimeOffset now) =>
        Task.FromResult<IEnumerable<Expiry>>([Expiry.Notices(database, "amendment_notice", now)]);
}
