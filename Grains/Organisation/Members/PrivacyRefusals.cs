namespace Grains.Organisation;

public static class PrivacyRefusals
{
    public static readonly Refusal Names = new(
        "privacy.names",
        "最多填写 20 个姓名，每个最多 40 个字。",
        "At most 20 names, each of at most 40 characters.",
        400
    );
}
