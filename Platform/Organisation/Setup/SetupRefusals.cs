namespace Platform.Organisation;

public static class SetupRefusals
{
    public static readonly Refusal Link = new(
        "setup.link",
        "这个设置链接已经失效。如果还没设置完，请用服务器最近一次启动时显示的链接（7 天内有效，重启可得新的）；否则请直接登录。",
        "This set-up link no longer works. Use the one that the server printed at its last start (it lasts 7 days; a restart prints another), or sign in if the set-up has ended.",
        404
    );

    public static readonly Refusal People = new(
        "setup.people",
        "名册已经导入。设置完成后，可以在“组织树”里改名。",
        "The roster has been imported. You can rename the organisation once the set-up has ended."
    );
}
