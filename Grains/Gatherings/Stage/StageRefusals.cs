namespace Grains.Gatherings;

/// <summary>
/// The errors of uploading and showing slides, and of conference links. Each has a stable code, a Chinese and an
/// English message, and optionally an HTTP status.
/// </summary>
public static class StageRefusals
{
    public static readonly Refusal PresenterOnly = new(
        "stage.presenter",
        "只有主持人、主讲人和正在发言的人可以投放。",
        "Only the chair, the lecturer and the current speaker can put something on stage.",
        403
    );

    public static readonly Refusal NotYours = new(
        "stage.not-yours",
        "这是别人投放的，请由他或主持人来翻页、撤下。",
        "Somebody else put this on stage. They or the chair turn its pages and take it off.",
        403
    );

    public static readonly Refusal NoSuchPage = new("stage.page", "没有这一页。", "There is no such page.", 400);

    public static readonly Refusal OffPage = new(
        "stage.off-page",
        "这个位置不在页面上：scroll 应在 0 到 100 之间，光标的 x 和 y 应在 0 到 1000 之间。",
        "That place is not on the page: scroll runs from 0 to 100, and the pointer's x and y from 0 to 1000.",
        400
    );

    public static readonly Refusal NotReady = new(
        "stage.not-ready",
        "这份课件还没有转换好。",
        "These slides have not been converted yet."
    );

    public static readonly Refusal TooManyDecks = new(
        "stage.too-many",
        "一次会议最多投放 100 份，请先删除不用的。",
        "A gathering takes up to 100 things for its stage. Remove some first."
    );

    public static readonly Refusal Format = new(
        "slides.format",
        "只能投放 PDF、图片、PPTX、PPT 和 DOCX，且不能带宏。请把文件另存为 PDF 再传。",
        "The stage takes PDF, pictures, PPTX, PPT and DOCX, without macros. Save the file as PDF and send that.",
        415
    );

    public static readonly Refusal SaveAsPdf = new(
        "slides.save-as-pdf",
        "这台服务器没有安装 LibreOffice，转换不了 PPT 和 Word 文件。请另存为 PDF 再传。",
        "This hub has no LibreOffice to convert PowerPoint and Word files. Save the file as PDF and send that.",
        415
    );

    public static readonly Refusal Empty = new(
        "slides.empty",
        "这个文件是空的，没有可以投放的页。",
        "This file is empty: it has no page to show.",
        400
    );

    public static readonly Refusal Size = new(
        "slides.size",
        "文件超过了 100 MB。请压缩里面的图片，或分成几个文件。",
        "The file is larger than 100 MB. Compress its pictures, or split it.",
        413
    );

    public static readonly Refusal TooManyPages = new(
        "slides.pages",
        "文件超过了 300 页。请只导出要讲的页，或分成几个文件。",
        "The file has more than 300 pages. Export only those you need, or split it.",
        413
    );

    public static readonly Refusal Locked = new(
        "slides.locked",
        "这个文件有密码保护。请去掉密码，另存为 PDF 再传。",
        "This file is protected by a password. Remove it, save the file as PDF and send that.",
        400
    );

    public static readonly Refusal Damaged = new(
        "slides.damaged",
        "这个文件已损坏，打不开。请重新导出一份 PDF 再传。",
        "This file is damaged and cannot be opened. Export a new PDF and send that.",
        400
    );

    public static readonly Refusal TooHeavy = new(
        "slides.too-heavy",
        "这个文件太复杂，转换用的时间或内存超过了限制。请压缩里面的图片，或分成几个文件。",
        "Converting this file took too much time or memory. Compress its pictures, or split it.",
        413
    );

    public static readonly Refusal Busy = new(
        "slides.busy",
        "服务器正在转换别的课件，请过一两分钟再传。",
        "The hub is converting other slides. Send this again in a minute or two.",
        503
    );

    public static readonly Refusal Interrupted = new(
        "slides.interrupted",
        "转换中断了，请再传一次。",
        "The conversion was interrupted. Please send the file again."
    );

    public static readonly Refusal Link = new(
        "conference.link",
        "没有找到会议链接。请粘贴以 https:// 开头的链接，或整段会议邀请。",
        "No link was found. Paste one that begins with https://, or the whole invitation.",
        400
    );

    public static readonly Refusal NoConference = new(
        "conference.none",
        "这次会议没有视频会议链接。",
        "This gathering has no link to a video conference."
    );

    /// <summary>The refusal for the code that is stored with a failed deck.</summary>
    public static Refusal FromCode(string code) =>
        Array.Find([Format, SaveAsPdf, Empty, TooManyPages, Locked, Damaged, TooHeavy, Busy, MediaRefusals.Heic], it =>
            it.Rule == code
        ) ?? Interrupted;
}
