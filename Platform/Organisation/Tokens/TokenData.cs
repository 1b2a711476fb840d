namespace Platform.Organisation;

public sealed class TokenData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Tokens];

    private static MyDataPart Tokens =>
        MyDataPart.OpenToUnconfirmed(
            "tokens",
            "令牌与日历",
            ["api_token", "calendar_address"],
            """
            select name, scopes, at, until, used_at from api_token where member = @Member
            union all select '日历订阅', '', at, coalesce(until, at + 31536000000), null from calendar_address where member = @Member order by at
            """
        );
}
