namespace Platform.Organisation;

public sealed class AccountData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Sessions, SignIn, SecondFactors, CompanyAccount, Unlinked];

    private static MyDataPart Sessions =>
        MyDataPart.OpenToUnconfirmed(
            "sessions",
            "登录设备",
            ["session"],
            "select device, opened_at, expires_at, seen_at from session where member = @Member order by opened_at"
        );

    private static MyDataPart SignIn =>
        MyDataPart.OpenToUnconfirmed(
            "signIn",
            "登录凭据",
            ["credential"],
            "select must_change from credential where member = @Member"
        );

    private static MyDataPart SecondFactors =>
        MyDataPart.OpenToUnconfirmed(
            "secondFactors",
            "两步验证",
            ["authenticator", "passkey", "recovery_code", "factor_duty"],
            """
            select 'app' as what, '' as name, at from authenticator where member = @Member
            union all select 'passkey', name, at from passkey where member = @Member
            union all select 'recovery code', '', null from recovery_code where member = @Member
            union all select 'required from', '', due_at from factor_duty where member = @Member
            """
        );

    private static MyDataPart CompanyAccount =>
        MyDataPart.OpenToUnconfirmed(
            "companyAccount",
            "关联的公司账号",
            ["oidc_identity"],
            "select address from oidc_identity where member = @Member"
        );

    private static MyDataPart Unlinked =>
        MyDataPart.OpenToUnconfirmed(
            "unlinked",
            "取消的关联",
            ["unlinked"],
            "select provider from unlinked where member = @Member order by provider"
        );
}
