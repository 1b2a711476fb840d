using Microsoft.Playwright;
using UglyToad.PdfPig;

namespace Web.Tests.Browser;

/// <summary>Prints the minutes on a visitor's screen and reads the PDF back.</summary>
internal static class PrintedMinutes
{
    /// <summary>
    /// Checks A4, page numbers, both signature lines and that no menu is printed. Returns the selectable text without
    /// spaces.
    /// </summary>
    public static async Task<string> ReadAsync(Visitor reader)
    {
        using var pdf = PdfDocument.Open(await reader.Page.PdfAsync(new PagePdfOptions { PreferCSSPageSize = true }));
        var all = "";
        foreach (var page in pdf.GetPages())
        {
            var text = string.Concat(page.Text.Where(static it => !char.IsWhiteSpace(it)));
            Assert.Equal((210, 297), (Millimetres(page.Width), Millimetres(page.Height)));
            Assert.Contains($"{page.Number}/{pdf.NumberOfPages}", text, StringComparison.Ordinal);
            all += text;
        }

        Assert.Equal(2, all.AsSpan().Count("签字"));
        Assert.DoesNotMatch("打印|聊天记录|工作台|导出", all);
        return all;
    }

    private static int Millimetres(double points) => (int)Math.Round(points / 72 * 25.4);
}
