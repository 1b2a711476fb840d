namespace Platform.Core;

/// <summary>
/// A file whose content is not what its name says. Companies' encryption software wraps documents so that they open as
/// usual on the office's computers, and their senders have no reason to suspect it. Each product has a header of its own.
/// </summary>
public static class DisguisedFile
{
    /// <summary>So much of a file's beginning is judged.</summary>
    public const int HeadBytes = 4_096;

    internal const string Zh =
        "文件的内容与文件名所说的格式不符，可能被单位的加密软件加密了。请找单位的 IT 部门解密（申请外发）后再试";

    internal const string En =
        "the file's content is not what its name says. Your company's software may have encrypted it: ask IT to release (decrypt) it, and try again";

    /// <summary>Of random bytes one in ten is a control character; text has next to none.</summary>
    private const int BytesPerControl = 25;
    private const int MinControls = 4;

    private static readonly string[] Documents = [".docx", ".doc", ".wps", ".pptx", ".ppt", ".dps", ".pdf", ".xlsx"];
    private static readonly string[] Others =
    [
        "",
        ".md",
        ".markdown",
        ".txt",
        ".html",
        ".htm",
        ".mht",
        ".mhtml",
        ".jpg",
        ".jpeg",
        ".png",
    ];

    /// <summary>Judges a file in which no reader has recognised its format.</summary>
    /// <param name="name">Null where the sender gave none.</param>
    public static bool Is(ReadOnlySpan<byte> head, string? name)
    {
        var ending = Path.GetExtension(name ?? "").ToLowerInvariant();
        return !head.IsEmpty && (Documents.Contains(ending) || (Others.Contains(ending) && IsNoise(head)));
    }

    /// <summary>The rule and status of another refusal, with the advice as its words.</summary>
    public static Refusal Refusing(Refusal rule) => TableException.Disguised().Problem.Refusing(rule);

    /// <summary>It is no text in any encoding.</summary>
    public static bool IsNoise(ReadOnlySpan<byte> head)
    {
        head = head[..Math.Min(head.Length, HeadBytes)];
        if (head is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..] || head.IndexOf("\r\0\n\0"u8) >= 0)
        {
            return false;
        }

        var controls = 0;
        foreach (var sign in head)
        {
            controls += sign < ' ' && sign is not ((byte)'\t' or (byte)'\n' or (byte)'\r') ? 1 : 0;
        }

        return controls >= Math.Max(MinControls, head.Length / BytesPerControl);
    }
}
