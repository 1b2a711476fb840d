using System.Text.RegularExpressions;

namespace Modules.Admin;

/// <summary>The company's directory: an LDAP server or a file. With neither, nothing is read.</summary>
[Section("Directory", Applies.OnServer)]
internal sealed partial class DirectoryOptions : IChannelSettings
{
    /// <summary><c>ldaps://host</c>, or <c>ldap://host</c>, which is encrypted with StartTLS.</summary>
    public Uri? Url { get; set; }

    /// <summary>Off only where the way to an <c>ldap://</c> server is safe: the password travels in clear.</summary>
    public bool Tls { get; set; } = true;

    /// <summary>An account that may read, by its DN or as <c>name@domain</c>.</summary>
    public string User { get; set; } = "";

    public string Password { get; set; } = "";

    /// <summary>The DN below which the staff are.</summary>
    public string Base { get; set; } = "";

    /// <summary>The <c>objectClass</c> of people.</summary>
    public string Class { get; set; } = "person";

    /// <summary>The DN of a group, if only its members are staff.</summary>
    public string Group { get; set; } = "";

    /// <summary>Holds the 工号. In Active Directory that is mostly <c>employeeID</c>.</summary>
    public string StaffAttribute { get; set; } = "employeeNumber";

    public string NameAttribute { get; set; } = "displayName";

    public string PhoneAttribute { get; set; } = "mobile";

    /// <summary>
    /// Holds the user id in 企业微信, if any attribute does. Employees must not be able to change it themselves.
    /// </summary>
    public string WeComAttribute { get; set; } = "";

    /// <summary>The same for 钉钉.</summary>
    public string DingTalkAttribute { get; set; } = "";

    /// <summary>The same for the <c>open_id</c> in 飞书.</summary>
    public string FeishuAttribute { get; set; } = "";

    /// <summary>A table of all staff (XLSX, XLS, ET or CSV), instead of a server.</summary>
    public string File { get; set; } = "";

    /// <summary>What columns of the file are, where their headings do not say it: <c>卡号=工号;备注=状态</c>.</summary>
    public string Columns { get; set; } = "";

    /// <summary>When it is read, every night.</summary>
    public TimeOnly At { get; set; } = new(2, 0);

    public bool IsOn => Url is not null || File.Length > 0;

    internal string[] Attributes =>
        [
            .. new[]
            {
                StaffAttribute,
                NameAttribute,
                PhoneAttribute,
                WeComAttribute,
                DingTalkAttribute,
                FeishuAttribute,
            }.Where(static it => it.Length > 0),
        ];

    /// <summary>Lets every entry pass by, and blocks until the last has.</summary>
    /// <returns>How the file was read; null for a server.</returns>
    /// <exception cref="IncompleteException">Whatever kept it from the last entry.</exception>
    internal TablePreview? Read(DateTimeOffset now, Action<Employee> take)
    {
        if (Url is null)
        {
            return FileStaff.Read(File, Columns, new HubCalendar().DateOf(now), take);
        }

        LdapStaff.Read(this, now, take);
        return null;
    }

    IEnumerable<Bilingual> IChannelSettings.Faults(string name)
    {
        foreach (
            var missing in SettingFaults.Missing(
                name,
                (nameof(Url), Url is not null),
                (nameof(User), User.Length > 0),
                (nameof(Password), Password.Length > 0),
                (nameof(Base), Base.Length > 0)
            )
        )
        {
            yield return missing;
        }

        if (Url is not (null or { IsAbsoluteUri: true, Scheme: "ldap" or "ldaps" }))
        {
            yield return new Bilingual(
                $"{name}:{nameof(Url)} 须以 ldaps:// 或 ldap:// 开头",
                $"{name}:{nameof(Url)} has to begin with ldaps:// or ldap://"
            );
        }

        if (Url is not null && File.Length > 0)
        {
            yield return new Bilingual(
                $"{name}:{nameof(Url)} 和 {name}:{nameof(File)} 只能设置一个",
                $"{name}:{nameof(Url)} and {name}:{nameof(File)} exclude each other"
            );
        }

        if (FileStaff.Choices(Columns).Contains(null))
        {
            yield return new Bilingual(
                $"{name}:{nameof(Columns)} 的格式应为“卡号=工号;备注=状态”",
                $"{name}:{nameof(Columns)} is written like 卡号=工号;备注=状态"
            );
        }

        foreach (
            var attribute in Attributes.Append(StaffAttribute).Distinct().Where(static it => !Attribute().IsMatch(it))
        )
        {
            yield return new Bilingual(
                $"{name}：“{attribute}”不是有效的属性名",
                $"{name}: \"{attribute}\" is not the name of an attribute"
            );
        }
    }

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9-]*\z")]
    private static partial Regex Attribute();
}

/// <summary>Why a run is incomplete. The names are stored.</summary>
internal enum DirectoryFault
{
    /// <summary>No connection, no answer in time, or a certificate that is not trusted.</summary>
    Unreachable,

    /// <summary>The server refused the account.</summary>
    Account,

    /// <summary>The server stopped before the last entry.</summary>
    Limit,

    /// <summary>The server refused the search, or referred a part of it to another server.</summary>
    Search,

    /// <summary>The file cannot be read to its end, has no column 工号, or has a line that could be misread.</summary>
    File,

    /// <summary>Not one entry has a 工号.</summary>
    Empty,

    /// <summary>libldap is not installed.</summary>
    Library,

    /// <summary>The hub stopped, or could not store the result.</summary>
    Interrupted,
}

/// <summary>Somebody on the staff, held only while a run looks at them.</summary>
/// <param name="Number">Their registration number, which only a file can have.</param>
/// <param name="Accounts">Their ids in the messengers.</param>
internal sealed record Employee(
    string StaffNumber,
    bool IsDisabled,
    string Name,
    string Phone,
    string Mail,
    string Number,
    (DeliveryChannel Channel, string Address)[] Accounts
);

/// <summary>The directory could not be read to its end.</summary>
internal sealed class IncompleteException(DirectoryFault fault, Exception? inner = null)
    : Exception(fault.ToString(), inner)
{
    public DirectoryFault Fault => fault;

    /// <summary>How far a file was read, and what is wrong with it.</summary>
    public TablePreview? Reading { get; init; }
}
