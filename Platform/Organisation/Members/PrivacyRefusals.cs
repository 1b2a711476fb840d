namespace Platform.Organisation;

public static class PrivacyRefusals
{
    public static readonly Refusal Names = new("privacy.names", "最多填写 20 个姓名。", "Give at most 20 names.", 400);
}
