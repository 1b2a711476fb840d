namespace Platform.Organisation;

public static class ImportRefusals
{
    public static readonly Refusal File = new(
        "import.file",
        "文件不是可读取的表格。",
        "The file cannot be read as a table.",
        400
    );

    public static readonly Refusal Changed = new(
        "import.changed",
        "文件与检查时不同，请重新检查。",
        "The file has changed since it was checked. Please check it again."
    );

    public static readonly Refusal Running = new(
        "import.running",
        "另一项导入正在进行，请稍后再试。",
        "Another import is running; please try again shortly."
    );

    public static readonly Refusal Region = new(
        "import.region",
        "地区代码应为 6 位数字，首位不为 0。",
        "A region code has six digits, of which the first is not 0.",
        400
    );

    public static readonly Refusal Collides = new(
        "import.collides",
        "检查之后名册有了变化，与文件冲突；没有导入任何内容，请重新检查。",
        "The rolls have changed since the check and now conflict with the file. Nothing was imported; please check again."
    );

    public static readonly Refusal Tree = new(
        "import.tree",
        "检查之后，文件涉及的组织或人员有了变动；没有导入任何内容，请重新检查。",
        "Organisations or people in the file have changed since the check. Nothing was imported; please check again."
    );
}
