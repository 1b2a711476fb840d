using System.Text.Json.Nodes;

namespace Platform.Notifications;

/// <summary>
/// A 签名 that 阿里云 has approved works only with the carriers that have registered it. The values are those of
/// GetSmsSignResponseBody in its SDK.
/// </summary>
internal static class AliyunCarriers
{
    /// <param name="sign">The answer to GetSmsSign.</param>
    public static ProbeResult Judge(JsonNode sign)
    {
        var carriers = (sign["SignIspRegisterDetailList"]?.AsArray() ?? [])
            .OfType<JsonNode>()
            .Select(static it => (Name: NameOf($"{it["OperatorCode"]}"), Status: $"{it["RegisterStatus"]}"))
            .Where(static it => it.Status is not ("1" or "3"))
            .ToList();
        var zh = string.Join("、", carriers.Select(static it => $"{it.Name.Zh}（{StateOf(it.Status).Zh}）"));
        var en = string.Join(", ", carriers.Select(static it => $"{it.Name.En} ({StateOf(it.Status).En})"));
        Bilingual finding = new(
            $"Sms:Sign 中的签名已通过审核，但尚未在这些运营商完成报备：{zh}",
            $"the signature in Sms:Sign is approved, but not registered (报备) with {en}"
        );
        return carriers.Count == 0 ? ProbeResult.Well
            : carriers.Exists(static it => it.Status is "0" or "2" or "-2") ? new ProbeResult(finding)
            : new ProbeResult(null, finding);
    }

    private static Bilingual NameOf(string code) =>
        code switch
        {
            "mobile" => new("中国移动", "中国移动"),
            "unicom" => new("中国联通", "中国联通"),
            "telecom" => new("中国电信", "中国电信"),
            _ => new("其他运营商", "another carrier"),
        };

    private static Bilingual StateOf(string status) =>
        status switch
        {
            "0" => new("报备失败", "failed"),
            "2" => new("六个月未发短信，已失效", "lapsed after six months without an SMS"),
            "-1" => new("报备中", "under way"),
            "-2" => new("未报备", "not applied for"),
            _ => new("状态未知", "state unknown"),
        };
}
