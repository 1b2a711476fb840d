namespace Platform.Organisation;

public sealed class InviteData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Invitations];

    private static MyDataPart Invitations =>
        MyDataPart.OpenToUnconfirmed(
            "invitations",
            "邀请",
            ["slip", "account_claim"],
            """
            select 'slip' as what, until from slip where member = @Member
            union all select 'claim', until from account_claim where member = @Member
            """
        );
}
