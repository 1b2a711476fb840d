namespace Grains.Organisation;

/// <summary>
/// A roster as releases up to 86d5f595 exported it. They wrote the 财务官 as 财务 under 职务, which in an office's own table
/// is a job title and must give no rights. Later exports and templates end with 工号 and 部门.
/// </summary>
internal static class EarlierExport
{
    public static bool Is(TableSheet sheet) =>
        sheet.Headings is ["组织路径", "姓名", "类别", "手机", "入党日期", "组织关系", "职务", .. [] or ["登记号码"]];
}
