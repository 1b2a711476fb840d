namespace Modules.Study;

/// <summary><see cref="StudyRefusals.ImportType"/> in the words of its cause.</summary>
internal static class UnreadableFile
{
    public static Refusal Disguised => DisguisedFile.Refusing(StudyRefusals.ImportType);

    public static Refusal Locked =>
        Because(
            "这个文件有密码保护，请去掉密码后另存一份。",
            "This file is protected by a password. Save a copy without one."
        );

    public static Refusal Scanned =>
        Because(
            "这个 PDF 里没有文字，可能是扫描件。请找 Word 原稿，或先做文字识别（OCR），也可以把页面存成图片再插入。",
            "This PDF holds no text; it may be a scan. Use the Word original, run text recognition (OCR) on it, or insert its pages as pictures."
        );

    public static Refusal NeedsOffice =>
        Because(
            "这台服务器没有安装 LibreOffice，读不了旧版 Word 文件。请先另存为 .docx。",
            "This hub has no LibreOffice to read old Word files. Save the file as .docx first."
        );

    private static Refusal Because(string zh, string en) => StudyRefusals.ImportType with { Zh = zh, En = en };
}
