namespace Platform.Organisation;

public static class AccountRefusals
{
    public static readonly Refusal SignInWrong = new(
        "sign-in.wrong",
        "号码或密码不正确。",
        "The number or the password is wrong.",
        401
    );

    public static readonly Refusal SignInShape = new(
        "sign-in.shape",
        "请输入 11 位手机号或 19 位登记号码。",
        "Enter your phone number (11 digits) or your registration number (19 digits).",
        400
    );

    public static readonly Refusal Unconfirmed = new(
        "account.unconfirmed",
        "这个账号的登录码是别人发的，暂时不能打开私密内容。请另一位干部确认账号在你本人手里：我 › 个人信息 › 谁能看到我的什么。",
        "An officer issued this account's sign-in code, so it opens nothing private yet. Ask another officer to confirm that it's you: Me › My details › Who sees what about me.",
        403
    );

    public static readonly Refusal OtherWitness = new(
        "account.other-witness",
        "你不能确认这个账号：登录码是你发的，或者你自己的账号也还没有确认。请本支部另一位党员或上级干部确认。",
        "You can't confirm this account: you gave out its code, or your own account is not confirmed either. Ask another member of the branch, or an officer above.",
        403
    );

    public static readonly Refusal SignInCodeExpired = new(
        "sign-in.code-expired",
        "登录码已失效：超过了有效期（7 天，导入时发的是 30 天），你此后担任了新职务，或发码的干部已不再任职。请再要一个。",
        "This sign-in code has expired: it is more than 7 days old (30 for one from an import), you have taken a new office since, or the officer who gave it out has left theirs. Ask for a new one.",
        403
    );

    public static readonly Refusal SignInTooMany = new(
        "sign-in.too-many",
        "尝试次数过多，请稍后再试。",
        "Too many attempts. Please wait a while.",
        429
    );

    public static readonly Refusal PasswordMustChange = new(
        "password.must-change",
        "请先设置新密码。",
        "Please set a new password first.",
        403
    );

    public static readonly Refusal PasswordWeak = new(
        "password.weak",
        "这个密码太容易被猜到。",
        "This password is too easy to guess.",
        400
    );

    public static readonly Refusal PasswordLength = new(
        "password.length",
        "请用 10 到 128 个字符。",
        "Please use 10 to 128 characters.",
        400
    );

    public static readonly Refusal PasswordSame = new(
        "password.same",
        "请换一个与原密码不同的密码。",
        "Please choose a password that differs from the old one.",
        400
    );

    public static readonly Refusal PasswordPersonal = new(
        "password.personal",
        "里面有你的姓名、电话、登记号码或单位，熟人会先试这些。请换成三四个互不相关的词。",
        "It contains your name, phone number, registration number or unit. People who know you would try these first. Use three or four unrelated words instead.",
        400
    );

    public static readonly Refusal PasswordPattern = new(
        "password.pattern",
        "重复、连续或键盘上相邻的字符和日期很容易猜。请换成三四个互不相关的词。",
        "Repeated or neighbouring keys and dates are easy to guess. Use three or four unrelated words instead.",
        400
    );

    public static readonly Refusal PasswordCommon = new(
        "password.common",
        "常见的词加几个数字很容易猜。请再加一两个不相关的词。",
        "Common words with a few digits are easy to guess. Add one or two unrelated words.",
        400
    );

    public static readonly Refusal OnlyWay = new(
        "account.only-way",
        "请先设一个密码，否则解除以后就登录不了。",
        "Set a password first, or you won't be able to sign in afterwards."
    );

    public static readonly Refusal Own = new(
        "account.own",
        "自己的密码请在“修改密码”中更改；忘记了请联系上级组织。",
        "Change your own password under “Change password”; if you have forgotten it, ask the organisation above.",
        403
    );

    public static readonly Refusal Above = new(
        "account.above",
        "此人担任职务，登录码须由其全部任职组织的上级签发；最上级组织的任职者由该组织的另一位负责人或系统管理员签发。",
        "This person holds an office. Only an officer above all organisations they serve in can issue a code; for officers of the top organisation, another of its leaders or the operator does.",
        403
    );

    public static readonly Refusal StaffNumberIdentityCard = new(
        "staff-number.identity-card",
        "这是身份证号，系统从不保存身份证号。请填写工号。",
        "That is an identity-card number, which the hub never stores. Enter the staff number.",
        400
    );

    public static readonly Refusal StaffNumberShape = new(
        "staff-number.shape",
        "工号只能有字母、数字和 - _ . /，最多 32 位。",
        "A staff number has at most 32 characters: letters, digits, and hyphens, underscores, dots or slashes.",
        400
    );

    public static readonly Refusal StaffNumberAbove = new(
        "staff-number.above",
        "凭工号可以登录，所以自己的工号和任职者的工号须由上级填写。",
        "A staff number lets somebody sign in, so your own and that of an officer are entered by the level above.",
        403
    );

    public static readonly Refusal SignInSecondStep = new(
        "sign-in.second-step",
        "还需要第二步验证。",
        "The second step is still needed.",
        401
    );

    public static readonly Refusal SignInAgain = new(
        "sign-in.again",
        "这次登录已经超时，请重新登录。",
        "This sign-in has timed out. Please start again.",
        401
    );

    public static readonly Refusal FactorWrong = new(
        "factor.wrong",
        "验证码不对，或者已经用过。",
        "The code is wrong, or has been used already.",
        400
    );

    public static readonly Refusal FactorPasskey = new(
        "factor.passkey",
        "这个通行密钥没能通过验证。请重试，或换一种方式。",
        "This passkey was not accepted. Try again, or choose another way.",
        400
    );

    public static readonly Refusal FactorConfirm = new(
        "factor.confirm",
        "请再输一次密码。",
        "Please enter your password again.",
        403
    );

    public static readonly Refusal FactorRequired = new(
        "factor.required",
        "你的职务要求两步验证，请先设置。",
        "Your office requires two-step verification. Please set it up first.",
        403
    );

    public static readonly Refusal FactorNone = new(
        "factor.none",
        "这个账号没有开启两步验证。",
        "This account has no two-step verification."
    );

    public static readonly Refusal PasswordWrong = new(
        "password.wrong",
        "当前密码不正确。",
        "The current password is wrong.",
        400
    );

    public static readonly Refusal Unknown = new(
        "account.unknown",
        "没有这个登记号码。",
        "Nobody has this registration number.",
        404
    );

    public static readonly Refusal Locked = new(
        "account.locked",
        "账号已被系统管理员锁定，请联系本单位的信息部门。",
        "This account has been locked by an operator. Please contact your IT department.",
        403
    );

    public static readonly Refusal AddressCode = new(
        "address.code",
        "验证码不对或已失效。",
        "The code is wrong or no longer valid.",
        400
    );

    public static readonly Refusal NoConfirmer = new(
        "account.no-confirmer",
        "现在没有哪位干部能为你确认：发登录码的那位不能确认，别的干部自己的账号也还没有确认。请系统管理员在服务器上给你或另一位干部重发登录码（hub account code）。",
        "No officer can confirm you yet: the one who gave out your code can't, and the others' own accounts are unconfirmed. Ask IT to give you or another officer a new code on the server (hub account code)."
    );
}
