namespace Platform.Core;

public sealed class SecretBoxData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [SecretBallots];

    private static MyDataPart SecretBallots =>
        MyDataPart.OpenToUnconfirmed(
            "secretBallots",
            "有权参加的岗位选举和测评",
            ["secret_box_voter"],
            "select box from secret_box_voter where member = @Member order by box"
        );
}
