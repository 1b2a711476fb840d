using System.DirectoryServices.Protocols;
using System.Globalization;
using System.Net;

namespace Modules.Admin;

/// <summary>Reads the staff from LDAP or Active Directory, page by page. It only binds and searches.</summary>
internal static class LdapStaff
{
    /// <summary>Directories stop at 500 or 1,000 entries an answer.</summary>
    private const int Page = 500;
    private const int InvalidCredentials = 49;

    /// <summary>The bit of <c>userAccountControl</c> that disables an account.</summary>
    private const long AccountDisabled = 2;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly string[] Always =
    [
        "mail",
        "userAccountControl",
        "accountExpires",
        "nsAccountLock",
        "pwdAccountLockedTime",
    ];

    /// <summary>Blocks until the last page has come.</summary>
    /// <exception cref="IncompleteException">Whatever kept it from the last page.</exception>
    public static void Read(DirectoryOptions settings, DateTimeOffset now, Action<Employee> take)
    {
        try
        {
            using var server = Connect(settings);
            var paging = new PageResultRequestControl(Page) { IsCritical = false };
            var search = new SearchRequest(
                settings.Base,
                Filter(settings),
                SearchScope.Subtree,
                [.. settings.Attributes, .. Always]
            )
            {
                Controls = { paging },
            };
            do
            {
                var page = (SearchResponse)server.SendRequest(search, Patience);
                if (page.ResultCode != ResultCode.Success)
                {
                    throw new DirectoryOperationException(page);
                }

                // Another server holds a part of the tree, and its people have not left (RFC 4511, 4.5.3).
                if (
                    page
                        .References.Cast<SearchResultReference>()
                        .SelectMany(static it => it.Reference)
                        .Any(MayHoldPeople)
                )
                {
                    throw new IncompleteException(DirectoryFault.Search);
                }

                foreach (SearchResultEntry entry in page.Entries)
                {
                    take(Get(entry, settings, now));
                }

                paging.Cookie = page.Controls.OfType<PageResultResponseControl>().FirstOrDefault()?.Cookie ?? [];
            } while (paging.Cookie.Length > 0);
        }
        catch (Exception fault)
            when (fault is DirectoryException or DllNotFoundException or TypeInitializationException)
        {
            throw new IncompleteException(
                fault switch
                {
                    TlsOperationException => DirectoryFault.Unreachable,
                    DirectoryOperationException
                    {
                        Response.ResultCode: ResultCode.SizeLimitExceeded
                            or ResultCode.AdminLimitExceeded
                            or ResultCode.TimeLimitExceeded
                    } => DirectoryFault.Limit,
                    LdapException { ErrorCode: InvalidCredentials } => DirectoryFault.Account,
                    DirectoryOperationException => DirectoryFault.Search,
                    DirectoryException => DirectoryFault.Unreachable,
                    _ => DirectoryFault.Library,
                },
                fault
            );
        }
    }

    /// <summary>Active Directory refers every search from a domain's root to these partitions of its own.</summary>
    private static bool MayHoldPeople(Uri reference) =>
        Uri.UnescapeDataString(reference.AbsolutePath).TrimStart('/').Split(',')[0].ToUpperInvariant()
            is not ("DC=DOMAINDNSZONES" or "DC=FORESTDNSZONES" or "CN=CONFIGURATION");

    internal static string Filter(DirectoryOptions settings) =>
        $"(&(objectClass={Escape(settings.Class)})({settings.StaffAttribute}=*){InGroup(Escape(settings.Group))})";

    /// <summary>
    /// Active Directory follows nested groups by its rule LDAP_MATCHING_RULE_IN_CHAIN. To other servers that half is
    /// undefined, and matches nobody (RFC 4511, 4.5.1.7).
    /// </summary>
    private static string InGroup(string group) =>
        group.Length > 0 ? $"(|(memberOf={group})(memberOf:1.2.840.113556.1.4.1941:={group}))" : "";

    /// <summary>RFC 4515: a value never becomes part of the filter's syntax.</summary>
    private static string Escape(string value) =>
        string.Concat(value.Select(static c => c is '\\' or '*' or '(' or ')' or '\0' ? $"\\{(int)c:x2}" : $"{c}"));

    private static LdapConnection Connect(DirectoryOptions settings)
    {
        var (url, isSecure) = (settings.Url!, settings.Url!.Scheme == "ldaps");
        var server = new LdapConnection(
            new LdapDirectoryIdentifier(url.IdnHost, url.Port > 0 ? url.Port : 636),
            new NetworkCredential(settings.User, settings.Password),
            AuthType.Basic
        )
        {
            Timeout = Patience,
        };
        try
        {
            // A referral would take the password to whatever server it names.
            (server.SessionOptions.ProtocolVersion, server.SessionOptions.ReferralChasing) = (
                3,
                ReferralChasingOptions.None
            );
            server.SessionOptions.SecureSocketLayer = isSecure;
            if (!isSecure && settings.Tls)
            {
                StartTls(server);
            }

            server.Bind();
            return server;
        }
        catch
        {
            server.Dispose();
            throw;
        }
    }

    /// <summary>
    /// On Linux, StartTLS does not reach the server unless a request has connected before. That one carries no
    /// password.
    /// </summary>
    private static void StartTls(LdapConnection server)
    {
        server.AutoBind = false;
        try
        {
            server.SendRequest(
                new SearchRequest("", "(objectClass=*)", SearchScope.Base, "supportedLDAPVersion"),
                Patience
            );
        }
        catch (DirectoryOperationException)
        {
            // A server that answers nothing in clear has been reached all the same.
        }

        server.SessionOptions.StartTransportLayerSecurity(null);
    }

    private static Employee Get(SearchResultEntry entry, DirectoryOptions settings, DateTimeOffset now)
    {
        // Each kind of server has its own word for it. A lock after wrong passwords is none of these.
        var isDisabled =
            (Number("userAccountControl") & AccountDisabled) != 0
            || (Number("accountExpires") is > 0 and var expires && expires < now.ToFileTime())
            || Text("nsAccountLock").Equals("true", StringComparison.OrdinalIgnoreCase)
            || Text("pwdAccountLockedTime") == "000001010000Z";
        return new Employee(
            Text(settings.StaffAttribute),
            isDisabled,
            Text(settings.NameAttribute),
            Text(settings.PhoneAttribute),
            Text("mail"),
            "",
            [
                (DeliveryChannel.WeCom, Text(settings.WeComAttribute)),
                (DeliveryChannel.DingTalk, Text(settings.DingTalkAttribute)),
                (DeliveryChannel.Feishu, Text(settings.FeishuAttribute)),
            ]
        );

        string Text(string attribute) =>
            attribute.Length > 0 && entry.Attributes[attribute]?.GetValues(typeof(string)) is [string first, ..]
                ? first
                : "";

        long Number(string attribute) =>
            long.TryParse(Text(attribute), CultureInfo.InvariantCulture, out var number) ? number : 0;
    }
}
