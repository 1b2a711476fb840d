namespace Modules.Cases;

internal static class DisclosureRefusals
{
    public static readonly Refusal Text = new("disclosure.text", "请填写内容。", "A text is needed.", 400);

    public static readonly Refusal Whom = new(
        "disclosure.whom",
        "请填写单位。最多写 5 个人。",
        "Name the unit. You can name up to 5 people.",
        400
    );

    public static readonly Refusal NoReader = new(
        "disclosure.no-reader",
        "本系统里没有可以受理的纪检委员，所以不接收这份举报。请拨打全国举报电话 12388。",
        "Nobody in this hub may read this report, so Hub does not take it. Please call the national hotline, 12388."
    );

    public static readonly Refusal Picture = new(
        "disclosure.picture",
        "只能上传 JPEG、PNG 或 WebP 图片。文件会带上作者的名字，请拍照后上传。",
        "Only JPEG, PNG and WebP pictures are taken. Document files name their author, so photograph them instead.",
        400
    );

    public static readonly Refusal Pictures = new(
        "disclosure.pictures",
        "最多 20 张图片。",
        "A report can have up to 20 pictures."
    );

    public static readonly Refusal Crowded = new(
        "disclosure.crowded",
        "现在收不了更多图片。文字已经保存，请过了下一个整点再凭查询码补传。",
        "No more pictures can be taken right now. Your text is stored. Add them with your code after the next full hour."
    );

    public static readonly Refusal Full = new(
        "disclosure.full",
        "往来已经有 100 条，不能再写了。",
        "There are 100 messages already, so no more can be added."
    );

    public static readonly Refusal Passphrase = new(
        "disclosure.passphrase",
        "口令或恢复码不对。",
        "The passphrase or recovery code is wrong.",
        400
    );

    public static readonly Refusal Weak = new(
        "disclosure.weak",
        "口令至少 14 个字符，不能容易猜到，也不能和登录密码相同。可以用几个不相干的词。",
        "A passphrase needs at least 14 characters, must be hard to guess and must differ from your password. Try a few unrelated words.",
        400
    );

    public static readonly Refusal Unconfirmed = new(
        "disclosure.unconfirmed",
        "你的登录码是别人发的。请先让另一位干部确认账号在你本人手里，再设置口令。",
        "An officer issued your sign-in code. Another officer has to confirm that it's you before you can set a passphrase.",
        403
    );

    public static readonly Refusal Locked = new(
        "disclosure.locked",
        "已经锁定，请重新输入口令。",
        "This is locked. Enter your passphrase again.",
        403
    );

    public static readonly Refusal State = new(
        "disclosure.state",
        "现在不能做这一步，可能有同事刚办过。请重新打开看看。",
        "This step isn't possible now. A colleague may just have acted, so open it again."
    );

    public static readonly Refusal Barred = new(
        "disclosure.barred",
        "不能转给被举报人所在或者管得到的组织。",
        "It can't go to a body that the accused belongs to or is above."
    );

    public static readonly Refusal NoDesk = new(
        "disclosure.no-desk",
        "那个组织没有可以看这一件的纪检委员，请另选一个。",
        "That body has no discipline inspector who may read this. Choose another."
    );

    public static readonly Refusal Quoted = new(
        "disclosure.quoted",
        "摘要里有举报人的姓名、联系方式或者原话。请用自己的话重写。",
        "The fact sheet has the reporter's name, contact or own words in it. Put it in your own words.",
        400
    );

    public static readonly Refusal Sheet = new(
        "disclosure.sheet",
        "原件不能打印或转出，请先写事实摘要。",
        "The original can't be printed or sent out. Write the fact sheet first."
    );

    public static readonly Refusal Changed = new(
        "disclosure.changed",
        "刚刚有过改动，请刷新后再试。",
        "This has just been changed. Reload and try again."
    );

    public static readonly Refusal Policy = new(
        "disclosure.policy",
        "间隔的小时数要能整除 24，保存 1 到 30 年，最早从明天起生效。",
        "The hours have to divide 24, keys are kept for 1 to 30 years, and a change applies from tomorrow at the earliest.",
        400
    );
}
