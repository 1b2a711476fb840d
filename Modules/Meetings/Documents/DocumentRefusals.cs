namespace Modules.Meetings;

internal static class DocumentRefusals
{
    public static readonly Refusal NoRecord = new(
        "document.no-record",
        "还没有可以下载的记录：会议结束后才有草稿，签署后大家才能看到。",
        "There is no record to download yet. A draft exists once the meeting is over, and everybody sees it once it is signed."
    );

    public static readonly Refusal TooManyNames = new(
        "document.too-many",
        "签到表最多列 5000 人。请各支部分别签到。",
        "A sign-in sheet lists at most 5,000 people. Let each branch keep its own."
    );

    public static readonly Refusal FormFormat = new(
        "record-form.format",
        "这不是 DOCX 文件，或者它已损坏、设有密码、被公司加密。请在 Word 或 WPS 里另存为“Word 文档（*.docx）”。",
        "This is no DOCX file, or it is damaged, has a password or is encrypted by the company. Save it as a Word document (*.docx).",
        400
    );

    public static readonly Refusal FormSize = new(
        "record-form.size",
        "模板太大：文件最多 5 MB，只需要一次会议的版面。请删去多余的页面和图片。",
        "The form is too large. It may have 5 MB, and needs the pages of one meeting only. Remove further pages and pictures.",
        413
    );

    public static readonly Refusal FormMacro = new(
        "record-form.macro",
        "模板里有宏、控件或嵌入的文件，不能使用。请删去它们，另存为“Word 文档（*.docx）”。",
        "The form holds a macro, a control or an embedded file. Remove it, and save the form as a Word document (*.docx).",
        400
    );

    public static readonly Refusal FormLink = new(
        "record-form.link",
        "模板里有指向外部的链接，不能使用。请删去它，或把内容复制到一个新的空白文档里。",
        "The form links to something outside it. Remove the link, or copy the content into a new empty document.",
        400
    );

    public static readonly Refusal FormPlaceholder = new(
        "record-form.placeholder",
        "模板里有不认识的占位符。",
        "The form has a placeholder that the hub does not know.",
        400
    );

    public static readonly Refusal FormEmpty = new(
        "record-form.empty",
        "模板里没有占位符。请在要填写的位置写上 {{会议时间}}、{{会议内容}} 等。",
        "The form has no placeholder. Write {{会议时间}}, {{会议内容}} and the like where they are to be filled in.",
        400
    );
}
