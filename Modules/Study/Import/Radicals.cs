namespace Modules.Study;

/// <summary>
/// Fonts draw a character and the radical of its shape with one glyph, and PDFs that browsers print name the radical: ⽂ for 文.
/// Search would miss such words. The hub runs without ICU, so it cannot normalise them.
/// </summary>
internal static class Radicals
{
    private const char FirstKangxi = '\u2F00';

    /// <summary>The characters of U+2F00 to U+2FD5, with the mainland's 户.</summary>
    private const string Kangxi =
        "一丨丶丿乙亅二亠人儿入八冂冖冫几凵刀力勹匕匚匸十卜卩厂厶又口囗土士夂夊夕大女子宀寸小尢"
        + "尸屮山巛工己巾干幺广廴廾弋弓彐彡彳心戈户手支攴文斗斤方无日曰月木欠止歹殳毋比毛氏气水火"
        + "爪父爻爿片牙牛犬玄玉瓜瓦甘生用田疋疒癶白皮皿目矛矢石示禸禾穴立竹米糸缶网羊羽老而耒耳聿"
        + "肉臣自至臼舌舛舟艮色艸虍虫血行衣襾見角言谷豆豕豸貝赤走足身車辛辰辵邑酉釆里金長門阜隶隹"
        + "雨靑非面革韋韭音頁風飛食首香馬骨高髟鬥鬯鬲鬼魚鳥鹵鹿麥麻黃黍黑黹黽鼎鼓鼠鼻齊齒龍龜龠";

    /// <summary>Those of the supplement, from U+2E80, that are characters too.</summary>
    private const string Supplement = "⺟⺠⻁⻄⻅⻆⻉⻋⻑⻓⻔⻘⻙⻚⻛⻜⻝⻢⻣⻤⻥⻦⻧⻨⻩⻬⻮⻰⻳";
    private const string SupplementCharacters = "母民虎西见角贝车長长门青韦页风飞食马骨鬼鱼鸟卤麦黄齐齿龙龟";

    public static string AsCharacters(string text) => string.Concat(text.Select(AsCharacter));

    private static char AsCharacter(char sign) =>
        sign - FirstKangxi is >= 0 and var nth && nth < Kangxi.Length ? Kangxi[nth]
        : Supplement.IndexOf(sign, StringComparison.Ordinal) is >= 0 and var at ? SupplementCharacters[at]
        : sign;
}
