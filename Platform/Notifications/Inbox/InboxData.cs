namespace Platform.Notifications;

public sealed class InboxData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Inbox, Reached, QuietHours, Contacts, Browsers, Codes];

    private static MyDataPart Inbox =>
        MyDataPart.OpenToUnconfirmed(
            "inbox",
            "收件箱",
            ["inbox"],
            "select urgency, place, at, read_at from inbox where member = @Member order by at"
        );

    private static MyDataPart Reached =>
        MyDataPart.OpenToUnconfirmed(
            "reached",
            "发到手机的提醒",
            ["reach"],
            "select channel, at, outcome from reach where member = @Member order by at"
        );

    private static MyDataPart QuietHours =>
        MyDataPart.OpenToUnconfirmed(
            "quietHours",
            "免打扰时段",
            ["quiet_hours"],
            "select starts, ends from quiet_hours where member = @Member"
        );

    private static MyDataPart Contacts =>
        MyDataPart.OpenToUnconfirmed(
            "contacts",
            "关联的账号",
            ["contact"],
            "select channel, address from contact where member = @Member order by channel"
        );

    private static MyDataPart Browsers =>
        MyDataPart.OpenToUnconfirmed(
            "browsers",
            "接收提醒的浏览器",
            ["push_browser"],
            "select endpoint, at from push_browser where member = @Member order by at"
        );

    private static MyDataPart Codes =>
        MyDataPart.OpenToUnconfirmed(
            "codes",
            "验证码发往的地址",
            ["address_code"],
            "select channel, address, at from address_code where member = @Member order by at"
        );
}
